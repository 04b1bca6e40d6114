// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/disk/directory_files.h"

#include <fstream>

namespace indoubt::storage {

std::string first_line(const std::filesystem::path& file) {
    std::ifstream in(file);
    std::string line;
    std::getline(in, line);
    return line;
}

}  // namespace indoubt::storage
