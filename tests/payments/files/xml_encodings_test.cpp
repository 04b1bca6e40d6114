// SPDX-License-Identifier: GPL-3.0-or-later
// One payment file, saved by different programs: the same payment, or a message that names the cause.
#include "payments/files/pain001_sample.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

const std::string kCafe = "Caf\xc3\xa9 M\xc3\xbcller";

std::string sample_in(const char* encoding, const std::string& name) {
    return replaced_in(replaced_in(sample_pain001(), "UTF-8", encoding), "Velo", name);
}

std::string utf_16(const std::string& text, bool big, bool mark) {  // converts UTF-8 that has no code point above U+07FF
    std::string out;
    const auto put = [&](unsigned unit) {
        const char high = static_cast<char>(unit >> 8), low = static_cast<char>(unit & 0xff);
        out += big ? high : low;
        out += big ? low : high;
    };
    if (mark) put(0xfeff);
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto c = static_cast<unsigned char>(text[i]);
        put(c < 0x80 ? c : (c & 0x1fu) << 6 | (static_cast<unsigned char>(text[++i]) & 0x3fu));
    }
    return out;
}

}  // namespace

class XmlEncodingsTest : public QObject {
    Q_OBJECT
    static QString payee(const std::string& text) {
        const auto file = workload::read_pain001(text, "test.xml");
        return QString::fromStdString(file ? file->orders.front().creditor.name : "refused: " + file.error().message.english());
    }

  private slots:
    void every_declared_encoding_gives_the_same_payee() {
        const QString name = QString::fromStdString(kCafe);
        QCOMPARE(payee(sample_in("UTF-8", kCafe)), name);
        QCOMPARE(payee("\xef\xbb\xbf" + sample_in("UTF-8", kCafe)), name);
        for (const char* latin : {"ISO-8859-1", "iso-8859-15", "windows-1252", "latin1"})
            QCOMPARE(payee(sample_in(latin, "Caf\xe9 M\xfcller")), name);
        QCOMPARE(payee(sample_in("ISO-8859-15", "\xa4")), QString("€"));
        QCOMPARE(payee(sample_in("windows-1252", "\x80")), QString("€"));
        QCOMPARE(payee(sample_in("GB18030", "\xd2\xf8\xd0\xd0")), QString("银行"));
        for (const bool big : {false, true})
            for (const bool mark : {false, true})
                for (const char* encoding : {"UTF-16", "UTF-8"}) QCOMPARE(payee(utf_16(sample_in(encoding, kCafe), big, mark)), name);
    }

    // An editor saved the file as UTF-8 without changing the declaration, or a program declared its in-memory encoding.
    void unambiguous_utf_8_overrides_the_declaration() {
        for (const char* encoding : {"ISO-8859-1", "windows-1252", "UTF-16", "utf-16le"})
            QCOMPARE(payee(sample_in(encoding, kCafe)), QString::fromStdString(kCafe));
        QCOMPARE(payee(sample_in("GB18030", "\xe9\x93\xb6\xe8\xa1\x8c")), QString("银行"));
        QCOMPARE(payee(sample_in("GB18030", "\xc4\xa3")), QString("模"));  // two bytes are ambiguous, so the declaration decides
    }

    void invalid_utf_8_is_rejected_with_its_line() {
        for (const std::string& text :
             {sample_in("UTF-8", "Caf\xe9 M\xfcller"), replaced_in(sample_in("UTF-8", "Caf\xe9 M\xfcller"), " encoding=\"UTF-8\"", "")}) {
            const QString why = payee(text);
            for (const char* part : {"line 5: the text is not valid UTF-8", "declare its encoding"})
                QVERIFY2(why.contains(part), qPrintable(why));
        }
    }

    void lines_are_counted_and_read_however_they_end() {
        const std::string good = sample_pain001();
        for (const char* end : {"\r\n", "\r", "\n"}) {
            std::string text = good;
            for (std::size_t at = text.find('\n'); at != text.npos; at = text.find('\n', at + std::string(end).size()))
                text.replace(at, 1, end);
            QCOMPARE(payee(text), QString("Velo"));
            QVERIFY2(pain001_refusal(replaced_in(text, "E2E-1<", " <")).starts_with("line 5, "),
                     pain001_refusal(replaced_in(text, "E2E-1<", " <")).c_str());
        }
        QCOMPARE(payee("\n" + good), QString("Velo"));
    }

    void a_document_type_is_refused_in_every_encoding() {
        Pain001Style style;
        style.doctype = "<!DOCTYPE Document [<!ENTITY x SYSTEM \"file:///etc/hostname\">]>";
        QVERIFY(pain001_refusal(utf_16(sample_pain001(style), false, true)).find("DOCTYPE") != std::string::npos);
        QVERIFY(pain001_refusal(replaced_in(sample_pain001(style), "UTF-8", "windows-1252")).find("DOCTYPE") != std::string::npos);
    }
};

INDOUBT_TEST(XmlEncodingsTest);
#include "xml_encodings_test.moc"
