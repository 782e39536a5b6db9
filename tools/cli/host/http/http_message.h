// HTTP requests and responses, independent of the library that transfers them.
#pragma once

#include <functional>
#include <string>

namespace odradek::web {

struct Request {
    bool is_post{false};  // Otherwise GET.
    std::string path;
    std::string query;  // Without the question mark.
    std::string body;   // JSON, for POST.
};

struct Response {
    unsigned status{200};
    std::string type{"text/html; charset=utf-8"};
    std::string body{};
    std::string location{};  // For redirects.
};

// Call it once, on the server's thread.
using Respond = std::function<void(Response)>;

}  // namespace odradek::web
