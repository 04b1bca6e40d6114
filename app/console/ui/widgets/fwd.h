// SPDX-License-Identifier: GPL-3.0-or-later
// Forward declarations of the widgets.
#pragma once

namespace indoubt::console::widgets {

class AlertBar;
class AmountLabel;
class CauseCard;
class CellsModel;
class Chip;
class CommandPalette;
class CountRow;
class DataTable;
class ElidedLabel;
class EmptyState;
class EnvironmentBand;
class FaultChip;
class FilterField;
class FilterLanguage;
class GlyphLabel;
class ListPage;
class Notice;
class PaneHead;
class Rail;
class SegmentedControl;
class StateChip;
class TextLabel;
class TimeBar;

}  // namespace indoubt::console::widgets
