#include "tools/programs/run/supervised_connections.h"

#include "model/base/config/socket_capacity.h"
#include "tools/programs/run/program_driver.h"

#if ODRADEK_VIRTUAL_TIME

namespace odradek::cli {

void SupervisedConnections::open(supervisor::ConnectionId socket, BrokerPort const& port)
{
    kafka::ConnectionId const id = cluster_.open(port);
    connections_.emplace(socket, Connection{id, {cluster_, id, max_program_frame_bytes, tls_}});
    sockets_.emplace(id, socket);
}

void SupervisedConnections::receive(supervisor::ConnectionId socket, std::string_view bytes)
{
    auto const found = connections_.find(socket);
    if (found == connections_.end())
        return;
    found->second.stream.append(bytes);
    output_.clear();
    if (found->second.stream.write_handshake(output_) && !supervisor_.send(socket, output_))
        found->second.stream.on_unread_output();
    forward_requests(socket);
}

void SupervisedConnections::close(supervisor::ConnectionId socket, bool is_reset)
{
    auto const found = connections_.find(socket);
    if (found == connections_.end())
        return;
    auto& [id, stream] = found->second;
    while (stream.has_frame())
        cluster_.send(id, stream.take_frame());
    if (is_reset)
        stream.on_unread_output();
    stream.close();
    cluster_.close(id);
    erase(socket);
}

void SupervisedConnections::resume_blocked()
{
    for (auto next = blocked_.begin(); next != blocked_.end();)
        forward_requests(*next++);
}

void SupervisedConnections::deliver_outputs()
{
    for (kafka::ExternalOutput const& output : cluster_.take_outputs()) {
        auto const found = sockets_.find(output.connection);
        if (found == sockets_.end())
            continue;
        output_.clear();
        if (output.kind == kafka::ExternalOutput::Kind::closed) {
            if (connections_.at(found->second).stream.write_close_notify(output_))
                supervisor_.send(found->second, output_);
            erase(found->second);
        } else {
            connections_.at(found->second).stream.write_frame(output_, output.bytes);
            supervisor_.send(found->second, output_);
        }
    }
}

void SupervisedConnections::forward_requests(supervisor::ConnectionId socket)
{
    auto& [id, stream] = connections_.at(socket);
    while (stream.has_frame() && cluster_.has_room(id))
        cluster_.send(id, stream.take_frame());
    bool const is_blocked = stream.has_frame();
    if (is_blocked)
        blocked_.insert(socket);
    // The program's Unix socket blocks after a few dozen writes. TCP's buffers take far more.
    if (is_blocked || blocked_.erase(socket) != 0)
        supervisor_.set_receiving(socket, !is_blocked ||
                                              stream.buffered_bytes() < kafka::socket_capacity());
    if (std::string const problem = stream.problem(); !problem.empty()) {
        cluster_.log_rejection(id, problem);
        close(socket);
    }
}

void SupervisedConnections::erase(supervisor::ConnectionId socket)
{
    supervisor_.close(socket);
    sockets_.erase(connections_.at(socket).id);
    connections_.erase(socket);
    blocked_.erase(socket);
}

}  // namespace odradek::cli

#endif
