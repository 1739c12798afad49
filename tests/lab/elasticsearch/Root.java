// Copyright: (c) 2026, Holdfast contributors
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later
package holdfast.lab;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.elasticsearch.Build;
import org.elasticsearch.client.internal.node.NodeClient;
import org.elasticsearch.cluster.ClusterState;
import org.elasticsearch.cluster.service.ClusterService;
import org.elasticsearch.index.IndexVersion;
import org.elasticsearch.rest.BaseRestHandler;
import org.elasticsearch.rest.RestRequest;
import org.elasticsearch.rest.RestResponse;
import org.elasticsearch.rest.RestStatus;
import org.elasticsearch.xcontent.XContentBuilder;

/** Lab only: `/`, which Jaeger probes and the exporter reads. The full distribution has it in rest-root. */
final class Root extends BaseRestHandler {
    private final ClusterService cluster;

    Root(ClusterService cluster) {
        this.cluster = cluster;
    }

    @Override
    public String getName() {
        return "root";
    }

    @Override
    public List<Route> routes() {
        return List.of(new Route(RestRequest.Method.GET, "/"), new Route(RestRequest.Method.HEAD, "/"));
    }

    @Override
    protected RestChannelConsumer prepareRequest(RestRequest request, NodeClient client) {
        return channel -> channel.sendResponse(new RestResponse(RestStatus.OK, describe(channel.newBuilder())));
    }

    private XContentBuilder describe(XContentBuilder body) throws IOException {
        ClusterState state = cluster.state();
        Build build = Build.current();
        return body.map(Map.of(
            "name", cluster.getNodeName(),
            "cluster_name", state.getClusterName().value(),
            "cluster_uuid", state.metadata().clusterUUID(),
            "version", Map.of(
                "number", build.version(),
                "build_hash", build.hash(),
                "build_date", build.date(),
                "lucene_version", IndexVersion.current().luceneVersion().toString())));
    }
}
