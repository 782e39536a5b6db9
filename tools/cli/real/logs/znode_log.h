// Tails the transaction logs of a real ZooKeeper ensemble and returns committed transactions.
// Source: org.apache.zookeeper.server.persistence.FileTxnLog, util.SerializeUtils.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace odradek::cli {

struct ZnodeChange {
    enum class Is : std::uint8_t { made, set, removed };
    Is is{Is::made};
    std::string path;
    std::string data{};  // What the znode holds from now on.
};

struct ZnodeTransaction {
    std::int64_t zxid{0};
    std::int64_t time_ms{0};  // By the wall clock of the ensemble's leader, since 1970.
    std::vector<ZnodeChange> changes;
};

// Those that `bytes` begin with; they take `used` bytes. A server writes whole ones, and fills its
// file up with zeros in advance.
std::vector<ZnodeTransaction> transactions_in(std::string_view bytes, std::size_t& used);

// A server of ZooKeeper has written there: it is its dataDir.
bool is_zookeeper_data_dir(std::string const& folder);

class ZnodeLog {
public:
    // The dataDir of each server.
    explicit ZnodeLog(std::vector<std::string> const& folders);

    // What a majority has by now, in order, and was not told before.
    std::vector<ZnodeTransaction> read_new();

private:
    struct Server {
        std::string folder;
        std::map<std::string, std::uint64_t> files;  // How much of each was read.
        std::map<std::int64_t, ZnodeTransaction> unreported;
        std::int64_t last{0};  // What it has written last.
    };
    void read_new(Server& server) const;
    void read_new_from_file(Server& server, std::string const& path, std::uint64_t& from) const;

    std::vector<Server> servers_;
    std::int64_t told_{0};
};

}  // namespace odradek::cli
