---
# Pinned versions of the binaries and images that a site installs and its distribution does not package. docs/artifacts.md
# documents the keys. `holdfast mirror` downloads each `release`. `go` and `build` are for labs (`make mirror`, tools/source_builds).
#
# The checksums under `build` are reproducible on any machine with this Go version. An upstream download is verified against
# the checksum file that upstream publishes next to it, or against the site's pins (`holdfast pin`).
go: 1.26.8

artifacts:
  # The image tags are the ones that kubeadm expects, as are the versions of etcd, coredns and pause below.
  kubernetes:
    version: 1.36.3
    install: [kubeadm, kubelet, kubectl]
    release:
      url: https://dl.k8s.io/v{version}/bin/linux/{architecture}/{program}
      checksum: https://dl.k8s.io/v{version}/bin/linux/{architecture}/{program}.sha256
    build:
      binaries:
        kubeadm: k8s.io/kubernetes/cmd/kubeadm
        kubelet: k8s.io/kubernetes/cmd/kubelet
        kubectl: k8s.io/kubernetes/cmd/kubectl
        kube-apiserver: k8s.io/kubernetes/cmd/kube-apiserver
        kube-controller-manager: k8s.io/kubernetes/cmd/kube-controller-manager
        kube-scheduler: k8s.io/kubernetes/cmd/kube-scheduler
        kube-proxy: k8s.io/kubernetes/cmd/kube-proxy
      modules:
        k8s.io/kubernetes: v{version}
      # The module refers to its staging modules by paths that exist only in its repository. These are their published versions.
      replace:
        k8s.io/api: &staging v0.36.3
        k8s.io/apiextensions-apiserver: *staging
        k8s.io/apimachinery: *staging
        k8s.io/apiserver: *staging
        k8s.io/cli-runtime: *staging
        k8s.io/client-go: *staging
        k8s.io/cloud-provider: *staging
        k8s.io/cluster-bootstrap: *staging
        k8s.io/code-generator: *staging
        k8s.io/component-base: *staging
        k8s.io/component-helpers: *staging
        k8s.io/controller-manager: *staging
        k8s.io/cri-api: *staging
        k8s.io/cri-client: *staging
        k8s.io/cri-streaming: *staging
        k8s.io/csi-translation-lib: *staging
        k8s.io/dynamic-resource-allocation: *staging
        k8s.io/endpointslice: *staging
        k8s.io/externaljwt: *staging
        k8s.io/kms: *staging
        k8s.io/kube-aggregator: *staging
        k8s.io/kube-controller-manager: *staging
        k8s.io/kube-proxy: *staging
        k8s.io/kube-scheduler: *staging
        k8s.io/kubectl: *staging
        k8s.io/kubelet: *staging
        k8s.io/metrics: *staging
        k8s.io/mount-utils: *staging
        k8s.io/pod-security-admission: *staging
        k8s.io/sample-apiserver: *staging
        k8s.io/sample-cli-plugin: *staging
        k8s.io/sample-controller: *staging
        k8s.io/streaming: *staging
      # Without these, kubeadm assumes that it is version 1.0 and looks for that version of every component.
      stamps:
        k8s.io/component-base/version.gitVersion: v{version}
        k8s.io/component-base/version.gitMajor: "{major}"
        k8s.io/component-base/version.gitMinor: "{minor}"
        k8s.io/component-base/version.gitTreeState: clean
        k8s.io/client-go/pkg/version.gitVersion: v{version}
        k8s.io/client-go/pkg/version.gitMajor: "{major}"
        k8s.io/client-go/pkg/version.gitMinor: "{minor}"
        k8s.io/client-go/pkg/version.gitTreeState: clean
    images:
      kube-apiserver: {reference: "registry.k8s.io/kube-apiserver:v{version}"}
      kube-controller-manager: {reference: "registry.k8s.io/kube-controller-manager:v{version}"}
      kube-scheduler: {reference: "registry.k8s.io/kube-scheduler:v{version}"}
      kube-proxy:
        reference: registry.k8s.io/kube-proxy:v{version}
        packages: [conntrack, ipset, iptables, nftables]
        links: &iptables
          /usr/sbin/iptables: xtables-nft-multi
          /usr/sbin/iptables-save: xtables-nft-multi
          /usr/sbin/iptables-restore: xtables-nft-multi
          /usr/sbin/ip6tables: xtables-nft-multi
          /usr/sbin/ip6tables-save: xtables-nft-multi
          /usr/sbin/ip6tables-restore: xtables-nft-multi

  etcd:
    version: 3.6.8
    install: [etcdctl, etcdutl]
    release:
      url: https://github.com/etcd-io/etcd/releases/download/v{version}/etcd-v{version}-linux-{architecture}.tar.gz
      checksum: https://github.com/etcd-io/etcd/releases/download/v{version}/SHA256SUMS
      member: etcd-v{version}-linux-{architecture}/{program}
    build:
      binaries:
        etcd: go.etcd.io/etcd/server/v3
        etcdctl: go.etcd.io/etcd/etcdctl/v3
        etcdutl: go.etcd.io/etcd/etcdutl/v3
      modules:
        go.etcd.io/etcd/server/v3: v{version}
        go.etcd.io/etcd/etcdctl/v3: v{version}
        go.etcd.io/etcd/etcdutl/v3: v{version}
      sha256:
        amd64: 7b0e1306a039a5269cdb6a751dd63088ec153dfea6a825aeda4e234f4874d258
    images:
      etcd:
        reference: registry.k8s.io/etcd:{version}-0
        binaries: [etcd, etcdctl, etcdutl]

  containerd:
    version: 2.4.2
    install: [containerd, containerd-shim-runc-v2, ctr]
    release:
      url: https://github.com/containerd/containerd/releases/download/v{version}/containerd-{version}-linux-{architecture}.tar.gz
      checksum: https://github.com/containerd/containerd/releases/download/v{version}/containerd-{version}-linux-{architecture}.tar.gz.sha256sum
      member: bin/{program}
    build:
      binaries:
        containerd: github.com/containerd/containerd/v2/cmd/containerd
        containerd-shim-runc-v2: github.com/containerd/containerd/v2/cmd/containerd-shim-runc-v2
        ctr: github.com/containerd/containerd/v2/cmd/ctr
      modules:
        github.com/containerd/containerd/v2: v{version}
      stamps:
        github.com/containerd/containerd/v2/version.Version: v{version}

  cni-plugins:
    version: 1.9.1
    install: [bandwidth, bridge, dhcp, dummy, firewall, host-device, host-local, ipvlan, loopback, macvlan, portmap, ptp, sbr, static, tap, tuning,
              vlan, vrf]
    directory: /opt/cni/bin
    release:
      url: https://github.com/containernetworking/plugins/releases/download/v{version}/cni-plugins-linux-{architecture}-v{version}.tgz
      checksum: https://github.com/containernetworking/plugins/releases/download/v{version}/cni-plugins-linux-{architecture}-v{version}.tgz.sha256
      member: ./{program}
    build:
      binaries:
        bandwidth: github.com/containernetworking/plugins/plugins/meta/bandwidth
        bridge: github.com/containernetworking/plugins/plugins/main/bridge
        dhcp: github.com/containernetworking/plugins/plugins/ipam/dhcp
        dummy: github.com/containernetworking/plugins/plugins/main/dummy
        firewall: github.com/containernetworking/plugins/plugins/meta/firewall
        host-device: github.com/containernetworking/plugins/plugins/main/host-device
        host-local: github.com/containernetworking/plugins/plugins/ipam/host-local
        ipvlan: github.com/containernetworking/plugins/plugins/main/ipvlan
        loopback: github.com/containernetworking/plugins/plugins/main/loopback
        macvlan: github.com/containernetworking/plugins/plugins/main/macvlan
        portmap: github.com/containernetworking/plugins/plugins/meta/portmap
        ptp: github.com/containernetworking/plugins/plugins/main/ptp
        sbr: github.com/containernetworking/plugins/plugins/meta/sbr
        static: github.com/containernetworking/plugins/plugins/ipam/static
        tap: github.com/containernetworking/plugins/plugins/main/tap
        tuning: github.com/containernetworking/plugins/plugins/meta/tuning
        vlan: github.com/containernetworking/plugins/plugins/main/vlan
        vrf: github.com/containernetworking/plugins/plugins/meta/vrf
      modules:
        github.com/containernetworking/plugins: v{version}
      stamps:
        github.com/containernetworking/plugins/pkg/utils/buildversion.BuildVersion: v{version}
      sha256:
        amd64: 1382fa4a916928a2a9260aebb2d8688cdb5bd28744a4394e90c8e365af7a90fd

  coredns:
    version: 1.14.2
    build:
      binaries:
        coredns: github.com/coredns/coredns
      modules:
        github.com/coredns/coredns: v{version}
    images:
      coredns: {reference: "registry.k8s.io/coredns/coredns:v{version}"}

  flannel:
    version: 0.28.4
    build:
      binaries:
        flanneld: github.com/flannel-io/flannel
      modules:
        github.com/flannel-io/flannel: v{version}
      stamps:
        github.com/flannel-io/flannel/pkg/version.Version: v{version}
      # Omit a cloud backend that would pull in its client libraries, and a backend written in C. Sites use vxlan.
      omit:
        github.com/flannel-io/flannel/main.go:
          - github.com/flannel-io/flannel/pkg/backend/tencentvpc
          - github.com/flannel-io/flannel/pkg/backend/udp
    images:
      flannel:
        reference: ghcr.io/flannel-io/flannel:v{version}
        binaries: [flanneld]
        packages: [conntrack, ipset, iptables, nftables]
        links: *iptables

  # Enforces network policies at sites that set site_network_policies.
  kube-network-policies:
    version: 0.8.0
    build:
      binaries:
        netpol: sigs.k8s.io/kube-network-policies/cmd
      modules:
        sigs.k8s.io/kube-network-policies: v{version}
      # Queue packets with the NFQUEUE target, which also works on kernels without nft_queue. The bytes are a struct xt_NFQ_info_v3.
      edit:
        sigs.k8s.io/kube-network-policies/pkg/networkpolicy/controller.go:
          '"github.com/google/nftables/expr"': '"github.com/google/nftables/expr"; "github.com/google/nftables/xt"'
          "expr.Queue{Num: uint16(c.config.QueueID)}": >-
            expr.Target{Name: "NFQUEUE", Rev: 3, Info: &xt.Unknown{byte(c.config.QueueID), byte(c.config.QueueID >> 8), 1, 0, 0, 0, 0, 0}}
          "queue.Flag = expr.QueueFlagBypass": "(*queue.Info.(*xt.Unknown))[4] = 1"
    images:
      kube-network-policies:
        reference: registry.k8s.io/networking/kube-network-policies:v{version}
        binaries: [netpol]

  metrics-server:
    version: 0.9.0
    build:
      binaries:
        metrics-server: sigs.k8s.io/metrics-server/cmd/metrics-server
      modules:
        sigs.k8s.io/metrics-server: v{version}
      stamps:
        k8s.io/client-go/pkg/version.gitVersion: v{version}
        k8s.io/component-base/version.gitVersion: v{version}
    images:
      metrics-server: {reference: "registry.k8s.io/metrics-server/metrics-server:v{version}"}

  # The upstream binary is written in C and is published only in its image.
  pause:
    version: 3.10.2
    build:
      binaries:
        pause: ./programs/pause
      sha256:
        amd64: f354b71276ba1b7f753a860b6bcdd5c19bf835ac788ae1e8239cf8d7f79cbf72
    images:
      pause: {reference: "registry.k8s.io/pause:{version}"}

  # The OpenTelemetry Collector's contrib distribution. A source build has only the components that the collector role configures.
  collector:
    version: 0.146.1
    install: [otelcol-contrib]
    release:
      url: https://github.com/open-telemetry/opentelemetry-collector-releases/releases/download/v{version}/{program}_{version}_linux_{architecture}.tar.gz
      checksum: "https://github.com/open-telemetry/opentelemetry-collector-releases/releases/download/v{version}/\
        opentelemetry-collector-releases_otelcol-contrib_checksums.txt"
      member: "{program}"
    build:
      binaries:
        otelcol-contrib: go.opentelemetry.io/collector/cmd/builder
      tags: [grpcnotrace]
      modules:
        go.opentelemetry.io/collector/cmd/builder: v{version}
        go.opentelemetry.io/collector/receiver/otlpreceiver: v{version}
        go.opentelemetry.io/collector/processor/batchprocessor: v{version}
        go.opentelemetry.io/collector/processor/memorylimiterprocessor: v{version}
        go.opentelemetry.io/collector/exporter/otlpexporter: v{version}
        go.opentelemetry.io/collector/exporter/otlphttpexporter: v{version}
        github.com/open-telemetry/opentelemetry-collector-contrib/receiver/filelogreceiver: v{major}.{minor}.0
        github.com/open-telemetry/opentelemetry-collector-contrib/receiver/journaldreceiver: v{major}.{minor}.0
        github.com/open-telemetry/opentelemetry-collector-contrib/processor/filterprocessor: v{major}.{minor}.0
        github.com/open-telemetry/opentelemetry-collector-contrib/processor/groupbyattrsprocessor: v{major}.{minor}.0
        github.com/open-telemetry/opentelemetry-collector-contrib/processor/tailsamplingprocessor: v{major}.{minor}.0
        github.com/open-telemetry/opentelemetry-collector-contrib/processor/transformprocessor: v{major}.{minor}.0
        github.com/open-telemetry/opentelemetry-collector-contrib/connector/roundrobinconnector: v{major}.{minor}.0
        github.com/open-telemetry/opentelemetry-collector-contrib/exporter/elasticsearchexporter: v{major}.{minor}.0
        github.com/open-telemetry/opentelemetry-collector-contrib/exporter/prometheusexporter: v{major}.{minor}.0
        github.com/open-telemetry/opentelemetry-collector-contrib/extension/storage/filestorage: v{major}.{minor}.0

  # Licensed under MPL 2.0. From 1.15, a build needs the modules envoyextensions and troubleshoot, which the lab cannot use.
  consul:
    version: 1.14.11
    variable: consul_version
    minimum: 1.14.0
    install: [consul]
    release:
      url: https://releases.hashicorp.com/consul/{version}/consul_{version}_linux_{architecture}.zip
      checksum: https://releases.hashicorp.com/consul/{version}/consul_{version}_SHA256SUMS
      member: "{program}"
    build:
      binaries:
        consul: github.com/hashicorp/consul
      modules:
        github.com/hashicorp/consul: v{version}

  # Stores and displays traces. Before 2.14, the Go module and the GitHub release have the tag of the matching 1.x version.
  # This checksum file lists the archives. The one that is named after an archive lists that archive's contents instead.
  jaeger:
    version: 2.12.0
    variable: jaeger_version
    minimum: 2.12.0
    install: [jaeger]
    release:
      url: https://github.com/jaegertracing/jaeger/releases/download/{tag}/jaeger-{version}-linux-{architecture}.tar.gz
      checksum: https://github.com/jaegertracing/jaeger/releases/download/{tag}/jaeger-{version}.sha256sum.txt
      member: jaeger-{version}-linux-{architecture}/jaeger
      tags: {2.12.0: v1.75.0, 2.13.0: v1.76.0}
    build:
      binaries:
        jaeger: github.com/jaegertracing/jaeger/cmd/jaeger
      modules:
        github.com/jaegertracing/jaeger: v1.75.0
      sha256:
        amd64: 6e1d7cb3a502ecdbd75bb71a3e59ff4bd24967b97d6028a24aee139b7a0d32d1

  # The role unpacks this archive. Labs take the same release from Maven (tests/lab/keycloak.py).
  keycloak:
    version: 26.7.3
    variable: keycloak_version
    minimum: 26.5.0
    install: [keycloak.tar.gz]
    directory: /opt/keycloak
    release:
      url: https://github.com/keycloak/keycloak/releases/download/{version}/keycloak-{version}.tar.gz
      checksum: https://github.com/keycloak/keycloak/releases/download/{version}/keycloak-{version}.tar.gz.sha1

  # Labs assemble this archive from the release's libraries in Maven (tests/lab/kafka.py).
  kafka:
    version: 4.4.0
    variable: kafka_version
    minimum: 4.2.0
    install: [kafka.tar.gz]
    directory: /opt/kafka
    release:
      url: https://archive.apache.org/dist/kafka/{version}/kafka_2.13-{version}.tgz
      checksum: https://archive.apache.org/dist/kafka/{version}/kafka_2.13-{version}.tgz.sha512

  # Labs assemble this archive from the release's libraries in Maven (tests/lab/neo4j.py).
  neo4j:
    version: 5.26.30
    variable: neo4j_version
    minimum: 5.26.0
    install: [neo4j.tar.gz]
    directory: /opt/neo4j
    release:
      url: https://dist.neo4j.org/neo4j-community-{version}-unix.tar.gz
      checksum: https://dist.neo4j.org/neo4j-community-{version}-unix.tar.gz.sha256

  # Labs assemble this archive from conda-forge's build for CPUs (tests/lab/ollama.py).
  ollama:
    version: 0.24.0
    variable: ollama_version
    minimum: 0.16.2
    install: [ollama.tar.zst]
    directory: /opt/ollama
    release:
      url: https://github.com/ollama/ollama/releases/download/v{version}/ollama-linux-{architecture}.tar.zst
      checksum: https://github.com/ollama/ollama/releases/download/v{version}/sha256sum.txt

  oauth2-proxy:
    version: 7.15.6
    variable: oauth2_proxy_version
    minimum: 7.15.0
    install: [oauth2-proxy]
    release:
      url: https://github.com/oauth2-proxy/oauth2-proxy/releases/download/v{version}/oauth2-proxy-v{version}.linux-{architecture}.tar.gz
      checksum: https://github.com/oauth2-proxy/oauth2-proxy/releases/download/v{version}/oauth2-proxy-v{version}.linux-{architecture}.tar.gz-sha256sum.txt
      member: oauth2-proxy-v{version}.linux-{architecture}/oauth2-proxy
    build:
      binaries:
        oauth2-proxy: github.com/oauth2-proxy/oauth2-proxy/v7
      modules:
        github.com/oauth2-proxy/oauth2-proxy/v7: v{version}
      sha256:
        amd64: a373962e94a3f32777513d78125eeec7a548bc9e5ec97b1d8cf93ee787d89426

  # The object store. Its Go module has no tags for these releases, so a source build uses a commit that reports this version.
  seaweedfs:
    version: "4.53"
    variable: object_store_version
    minimum: "4.53"
    install: [weed]
    release:
      url: https://github.com/seaweedfs/seaweedfs/releases/download/{version}/linux_{architecture}.tar.gz
      checksum: https://github.com/seaweedfs/seaweedfs/releases/download/{version}/linux_{architecture}.tar.gz.md5
      member: "{program}"
    build:
      binaries:
        weed: github.com/seaweedfs/seaweedfs/weed
      modules:
        github.com/seaweedfs/seaweedfs: v0.0.0-20261109003541-7506e5f91cd6
      replace:
        github.com/tyler-smith/go-bip39: github.com/cosmos/go-bip39@v1.0.0

  # Labs take the same version from conda-forge (tests/lab/kubernetes_apps.py).
  helm:
    version: 4.2.0
    install: [helm]
    release:
      url: https://get.helm.sh/helm-v{version}-linux-{architecture}.tar.gz
      checksum: https://get.helm.sh/helm-v{version}-linux-{architecture}.tar.gz.sha256sum
      member: linux-{architecture}/{program}
