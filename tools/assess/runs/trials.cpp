#include "tools/assess/runs/trials.h"

#include <utility>

#include <fmt/format.h>

#include "tools/assess/findings/scenario_edits.h"
#include "tools/assess/plan/slice.h"

namespace odradek::cli::assess {

// A quota is invalid once all of its settings are reverted.
static kafka::Scenario without_empty_quotas(kafka::Scenario file)
{
    std::erase_if(file.quotas, [](kafka::QuotaSpec const& quota) { return quota.config.empty(); });
    return file;
}

Trials::Trials(kafka::Scenario file, Plan const& plan, Workers& workers)
    : file_(without_empty_quotas(std::move(file))),
      plan_(plan),
      workers_(workers),
      is_valid_(is_valid_scenario(file_))
{
}

Setup const& Trials::setup_of(Case const& planned)
{
    if (planned.variant == nullptr)
        return own_ ? *own_ : own_.emplace(own_setup(file_));
    if (!whole_)
        whole_ = make_setup(file_, plan_.topics);
    auto const [known, is_new] = setups_.try_emplace(planned.slice, *whole_);
    if (!is_new)
        return known->second;
    if (!planned.slice.empty())
        reduce_to_slice(known->second.scenario, planned.slice);
    if (!planned.is_costly)
        raise_low_rates(known->second);
    assume_processing_times(known->second);
    scale_for_faults(known->second, workers_.scaling);
    return known->second;
}

void Trials::run(std::vector<RunKey> keys)
{
    std::erase_if(keys, [&](RunKey const& key) { return samples_.contains(key); });
    std::vector<Setup const*> setups;
    setups.reserve(keys.size());
    for (RunKey const& key : keys)
        setups.push_back(&setup_of(plan_.case_of(key)));
    std::vector<Sample> results(keys.size());
    CampaignRunner& runner = *workers_.runner;
    std::atomic<bool> stop{runner.must_stop()};
    Watch watch{stop};
    auto const tick = [&] {
        stop = runner.must_stop();
        runner.progress.say(fmt::format("{}: {} runs so far", workers_.phase, workers_.runs));
    };
    runner.run_until(
        stop, keys.size(),
        [&](std::size_t i) { results[i] = run_sample(plan_, keys[i], *setups[i], watch); },
        [&](std::size_t i) {
            ++workers_.runs;
            workers_.events += results[i].events;
            if (Sample const& sample = results[i]; !sample.internal_error.empty())
                runner.add_internal_error(sample.internal_error, plan_.seed_of(keys[i]),
                                          sample.scenario);
            samples_.emplace(keys[i], std::move(results[i]));
            tick();
        },
        tick);
    throw_if_stopped(runner);
}

Sample const& Trials::sample(RunKey const& key)
{
    if (!samples_.contains(key))
        run({key});
    return samples_.at(key);
}

}  // namespace odradek::cli::assess
