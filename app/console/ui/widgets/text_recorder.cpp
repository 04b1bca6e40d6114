// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/text_recorder.h"

namespace indoubt::console::widgets {
namespace {

class RecordingEngine : public QPaintEngine {
  public:
    explicit RecordingEngine(const TextVisitor& visit) : QPaintEngine(QPaintEngine::AllFeatures), m_visit(visit) {}
    bool begin(QPaintDevice*) override { return true; }
    bool end() override { return true; }
    Type type() const override { return User; }
    void updateState(const QPaintEngineState&) override {}
    void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
    void drawImage(const QRectF&, const QImage&, const QRectF&, Qt::ImageConversionFlags) override {}
    void drawPath(const QPainterPath&) override {}
    void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
    void drawTextItem(const QPointF& at, const QTextItem& item) override { m_visit(*this, at, item); }

  private:
    const TextVisitor& m_visit;
};

class RecordingDevice : public QPaintDevice {
  public:
    RecordingDevice(QSize size, const TextVisitor& visit) : m_size(size), m_engine(visit) {}
    QPaintEngine* paintEngine() const override { return &m_engine; }

  protected:
    int metric(PaintDeviceMetric metric) const override {
        switch (metric) {
            case PdmWidth:
                return m_size.width();
            case PdmHeight:
                return m_size.height();
            case PdmWidthMM:
                return m_size.width() * 254 / 960;
            case PdmHeightMM:
                return m_size.height() * 254 / 960;
            case PdmDpiX:
            case PdmDpiY:
            case PdmPhysicalDpiX:
            case PdmPhysicalDpiY:
                return 96;
            case PdmNumColors:
                return INT_MAX;
            case PdmDepth:
                return 32;
            case PdmDevicePixelRatio:
                return 1;
            case PdmDevicePixelRatioScaled:
                return static_cast<int>(devicePixelRatioFScale());
            default:
                return 0;
        }
    }

  private:
    QSize m_size;
    mutable RecordingEngine m_engine;
};

}  // namespace

void recordText(QSize size, const std::function<void(QPainter&)>& paint, const TextVisitor& visit) {
    RecordingDevice device(size, visit);
    QPainter painter(&device);
    paint(painter);
}

}  // namespace indoubt::console::widgets
