// A blocking HTTP client for `odradek ctl`. It uses no proxy and follows no redirects.
#pragma once

#include <chrono>
#include <string>

#include "tools/cli/host/http/http_message.h"

namespace odradek::web {

// `url` is "http://HOST:PORT". Throws a UserError: 64 for another form, 74 if there is no response.
Response send_request(std::string const& url, Request const& request, std::chrono::seconds timeout);

}  // namespace odradek::web
