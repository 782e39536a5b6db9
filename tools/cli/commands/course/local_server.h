// A web server for the browser of this machine, and for nobody else: it listens on 127.0.0.1,
// answers only what is asked of it by that name, and no page that came from elsewhere.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <string>

#include "tools/cli/host/http/http_message.h"

namespace odradek::lessons {

using WebRequest = web::Request;
using WebResponse = web::Response;

// Until `stop` is set; `answer` is called on several threads. `port`: 0 is any that is free;
// `ready` is told which. UserError (74) when it is taken.
void serve_locally(std::uint16_t port, std::function<void(std::uint16_t)> const& ready,
                   std::function<WebResponse(WebRequest const&)> const& answer,
                   std::atomic<bool> const& stop);

}  // namespace odradek::lessons
