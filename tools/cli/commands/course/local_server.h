// A web server for the local browser only. It listens on 127.0.0.1, and rejects requests for other
// hosts or from other origins.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <string>

#include "tools/cli/host/http/http_message.h"

namespace odradek::lessons {

using WebRequest = web::Request;
using WebResponse = web::Response;

// Serves until `stop` is set, calling `handler` on several threads. Port 0 selects a free port, and
// `ready` receives the bound port. Throws a UserError with exit code 74 if the port is in use.
void serve_locally(std::uint16_t port, std::function<void(std::uint16_t)> const& ready,
                   std::function<WebResponse(WebRequest const&)> const& handler,
                   std::atomic<bool> const& stop);

}  // namespace odradek::lessons
