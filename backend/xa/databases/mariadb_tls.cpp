// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/mariadb_tls.h"

#include <mysql.h>
#include <mysql/plugin_auth.h>
#include <unistd.h>

#include <string>

#include "base/text.h"

namespace indoubt::databases {

namespace {

constexpr const char* tls_plugin_name = "indoubt_tls";

void request_tls(st_mysql* connection, const TlsOptions& tls) {
    const auto given = [](const std::string& value) { return value.empty() ? nullptr : value.c_str(); };
    const my_bool yes = 1;
    mysql_ssl_set(connection, given(tls.key), given(tls.cert), given(tls.ca), given(tls.ca_path), given(tls.cipher));
    if (!tls.crl.empty()) mysql_options(connection, MYSQL_OPT_SSL_CRL, tls.crl.c_str());
    mysql_options(connection, MYSQL_OPT_SSL_ENFORCE, &yes);  // despite its name, this does not require TLS
}

// Once TLS is requested, the library takes the connection for encrypted, and caching_sha2_password sends the password in clear text even
// if the server has no TLS. So it must be requested only after the server's greeting, and an authentication plugin is the only code that
// runs at that point. This one sends no credentials; the server answers by naming the plugin of the account.
int request_tls_if_offered(MYSQL_PLUGIN_VIO* channel, st_mysql* connection) {
    void* tls = nullptr;
    mysql_get_optionv(connection, MARIADB_OPT_USERDATA, const_cast<char*>(tls_plugin_name), &tls);
    if (!tls) return CR_ERROR;
    if ((connection->server_capabilities & CLIENT_SSL) != 0) request_tls(connection, *static_cast<const TlsOptions*>(tls));
    return channel->write_packet(channel, nullptr, 0) == 0 ? CR_OK : CR_ERROR;
}

bool register_tls_plugin(st_mysql* connection) {
    // As in mysql/client_plugin.h, which includes a header that the library does not install.
    constexpr int authentication_plugin = 2;
    constexpr unsigned interface_version = 0x0100;
    static struct {
        st_mysql_client_plugin header;
        int (*authenticate)(MYSQL_PLUGIN_VIO*, st_mysql*);
    } plugin{{}, request_tls_if_offered};
    plugin.header.type = authentication_plugin;
    plugin.header.interface_version = interface_version;
    plugin.header.name = tls_plugin_name;
    return mysql_client_register_plugin(connection, &plugin.header) != nullptr;
}

}  // namespace

base::Result<> use_tls(st_mysql* connection, TlsOptions& tls) {
    const TlsMode mode = tls.effective_mode();
    if (mode == TlsMode::disabled) return base::Ok{};
    if (mode == TlsMode::verify_ca && !tls.has_ca()) return base::invalid_argument(msg("ssl-mode=VERIFY_CA requires ssl-ca"));
    for (const std::string* const file : {&tls.ca, &tls.ca_path, &tls.cert, &tls.key, &tls.crl})  // the library's error names no file
        if (!file->empty() && ::access(file->c_str(), R_OK) != 0) return base::invalid_argument(msg("cannot read the TLS file %1", *file));
    if (mode == TlsMode::preferred) {
        static const bool registered = register_tls_plugin(connection);
        if (!registered)
            return base::failed_precondition(msg("the client library does not support ssl-mode=PREFERRED; choose another mode"));
        mysql_optionsv(connection, MARIADB_OPT_USERDATA, tls_plugin_name, &tls);
        mysql_options(connection, MYSQL_DEFAULT_AUTH, tls_plugin_name);
        return base::Ok{};
    }
    request_tls(connection, tls);
    // With either option, the library stops before it logs in to a server without TLS. An empty fingerprint is not compared.
    const my_bool yes = 1;
    if (mode == TlsMode::verify_identity)
        mysql_options(connection, MYSQL_OPT_SSL_VERIFY_SERVER_CERT, &yes);
    else
        mysql_options(connection, MARIADB_OPT_TLS_PEER_FP, "");
    return base::Ok{};
}

}  // namespace indoubt::databases
