// Feature levels: what a new cluster begins with, and how an operator changes it (KIP-584,
// KIP-778). Source: FeatureControlManager, ActivationRecordsGenerator.
#pragma once

#include <vector>

#include "model/base/messages/update_features.h"
#include "model/base/versions/metadata_version.h"
#include "model/kafka/controller/decision.h"

namespace odradek::kafka {

// The records with which the first controller of a cluster says so.
std::vector<MetadataRecord> bootstrap_records(ControllerView const& cluster,
                                              FeatureLevels const& features, Out& out);

Decision<UpdateFeaturesResponse> decide_update_features(ControllerView const& cluster,
                                                        BrokerId self,
                                                        UpdateFeaturesRequest const& request,
                                                        Out& out);

// Kafka's words for a node that has no such level of a feature; 0 to 0: it does not know the
// feature.
std::string not_supported(std::string const& node, int min, int max);

}  // namespace odradek::kafka
