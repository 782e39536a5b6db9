#include "tools/cli/importer/merge/ledger.h"

#include <tuple>

#include "tools/cli/importer/input/secrets.h"

namespace odradek::importer {

std::string input_key(Setting const& setting)
{
    return printable_key(setting.spelling.empty() ? setting.key : setting.spelling);
}

void Ledger::record(Subject subject, Entry entry)
{
    if (subject.first.file.empty())
        return;
    auto const rank = [](Entry const& e) {
        return std::tuple{!e.is_default, e.status == Note::Kind::difference,
                          e.status == Note::Kind::used};
    };
    Entry& recorded = entries_.try_emplace(std::move(subject), entry).first->second;
    if (rank(entry) > rank(recorded))
        recorded = std::move(entry);
}

void Ledger::record(Setting const& setting, Note::Kind status, std::string reason)
{
    record({setting.origin, input_key(setting)},
           {status, std::move(reason), setting.precedence == Precedence::kafka_default});
}

void Ledger::add(Note const& note)
{
    if (note.kind == Note::Kind::difference)
        difference(note.origin, note.subject, note.reason);
    record({note.origin, note.subject}, {note.kind, note.reason});
}

void Ledger::use(Setting const& setting, std::string reason)
{
    record(setting, Note::Kind::used, std::move(reason));
}

void Ledger::ignore(Setting const& setting, std::string reason)
{
    // A reader's defaults are not part of the input.
    if (setting.precedence != Precedence::assumed &&
        setting.precedence != Precedence::platform_default)
        record(setting, Note::Kind::ignored, std::move(reason));
}

void Ledger::difference(Setting const& setting, std::string reason)
{
    add({setting.origin, Note::Kind::difference, input_key(setting), std::move(reason)});
}

void Ledger::difference(Origin const& origin, std::string subject, std::string const& reason)
{
    differences_[reason].emplace(origin, std::move(subject));
}

}  // namespace odradek::importer
