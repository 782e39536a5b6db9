#include "model/serving/observer/transaction_observer.h"

#include <algorithm>

namespace odradek::kafka::serving {

TransactionObserver::Session TransactionObserver::make_session(ObserverContext const& context,
                                                               LogicalClient const& sender,
                                                               std::string transactional_id)
{
    Names& names = context.names;
    return {names.add_external_client(names.client(sender.index), context.origin.client),
            std::move(transactional_id)};
}

void TransactionObserver::end(ObserverContext const& context, Session& session,
                              TransactionOutcome outcome)
{
    if (session.state == State::open)
        context.observations.emplace_back(
            TransactionEnded{session.client, session.number, outcome});
    session = {session.client, session.transactional_id};
}

bool TransactionObserver::is_granted(ProducerAndEpoch producer) const
{
    auto const known = sessions_.find(producer);
    return known != sessions_.end() && !known->second.transactional_id.empty();
}

// A client may have used the epoch before the coordinator granted it.
void TransactionObserver::install(ObserverContext const& context, ProducerAndEpoch producer,
                                  Session session)
{
    end(context, sessions_[producer], TransactionOutcome::unknown);
    sessions_[producer] = std::move(session);
}

void TransactionObserver::on_initialized(ObserverContext const& context,
                                         LogicalClient const& sender,
                                         std::string const& transactional_id,
                                         ProducerAndEpoch producer)
{
    if (is_granted(producer))
        return;  // The response to a retry.
    install(context, producer, make_session(context, sender, transactional_id));
    auto const [holder, is_first] = holders_.try_emplace(transactional_id, producer);
    if (!is_first && holder->second.first == producer.first && holder->second >= producer)
        return;  // The response to its successor has overtaken this one.
    holder->second = producer;
    context.observations.emplace_back(TransactionalProducerReady{
        sessions_[producer].client, transactional_id, producer.first, producer.second});
}

std::uint32_t TransactionObserver::on_activity(ObserverContext const& context,
                                               LogicalClient& sender, ProducerAndEpoch producer)
{
    if (!sessions_.contains(producer))
        sessions_[producer] = make_session(context, sender, {});
    Session& session = sessions_[producer];
    if (session.end_sent) {
        // This request may belong to the transaction that is ending, or to the next one.
        ++ambiguous_boundaries_;
        end(context, session, TransactionOutcome::unknown);
        session.state = State::ambiguous;
        session.serial = ++last_serial_;
    } else if (session.state == State::idle) {
        session.state = State::open;
        session.serial = ++last_serial_;
        session.number = sender.next_transaction++;
        context.observations.emplace_back(
            TransactionBegan{session.client, session.number, session.transactional_id});
    }
    return session.state == State::open ? session.client : sender.index;
}

void TransactionObserver::on_end_sent(ObserverContext const& context, ProducerAndEpoch producer,
                                      bool commit)
{
    auto const known = sessions_.find(producer);
    if (known == sessions_.end())
        return;
    Session& session = known->second;
    pending_ends_[context.origin.connection].push_back({producer, commit, session.serial});
    if (session.state == State::idle)
        return;
    // A commit may still take effect after the client has given up on it and sent an abort.
    if (session.state == State::open && !(commit ? session.commit_sent : session.end_sent))
        context.observations.emplace_back(
            TransactionEnding{session.client, session.number, commit});
    session.end_sent = true;
    session.commit_sent |= commit;
}

TransactionSerial TransactionObserver::on_end_response(ObserverContext const& context,
                                                       kafka::EndTxnRequest const& request,
                                                       kafka::EndTxnResponse const& response)
{
    ProducerAndEpoch const producer{request.producer_id, request.producer_epoch};
    std::vector<PendingEnd>& pending = pending_ends_[context.origin.connection];
    auto const sent =
        std::find_if(pending.begin(), pending.end(), [&](PendingEnd const& candidate) {
            return candidate.producer == producer && candidate.commit == request.committed;
        });
    if (sent == pending.end())
        return 0;
    TransactionSerial const serial = sent->serial;
    pending.erase(pending.begin(), sent + 1);
    auto const known = sessions_.find(producer);
    if (response.error != Error::none || known == sessions_.end() || known->second.serial != serial)
        return 0;

    TransactionSerial const ended = current(producer);
    end(context, known->second,
        request.committed ? TransactionOutcome::committed : TransactionOutcome::aborted);
    ProducerAndEpoch const next{response.producer_id, response.producer_epoch};
    if (request.client_version == TransactionVersion::tv2 && next.first != no_producer &&
        !is_granted(next))
        install(context, next, std::move(sessions_.extract(known).mapped()));
    return ended;
}

TransactionSerial TransactionObserver::current(ProducerAndEpoch producer) const
{
    auto const known = sessions_.find(producer);
    return known != sessions_.end() && known->second.state == State::open ? known->second.serial
                                                                          : 0;
}

}  // namespace odradek::kafka::serving
