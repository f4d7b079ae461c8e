# Joins an existing network, and hosts the cluster's services in it. The chart then runs only the tunneler: no controller, and no router.
join: {}
  # The network's URL, such as https://net.example.com. A token of another network is then refused. A private CA needs #ca=PIN, or tunneler.authorities.
  # url: ""
  # What 'invite' printed. Pass it with --set-file. Several replicas need an enrollment key ('invite --uses').
  # token: ""
  # Instead of the token: name of a Secret whose key 'token' holds it.
  # tokenSecret: ""
  # Instead of a token: a rule of 'ci add --preset kubernetes' for the service account NAME-tunneler. The pods then need no volume.
  # rule: ""

image:
  repository: @image@
  # Defaults to the chart's version.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Name of your own Secret with the network's root CA (tls.crt, tls.key) and the administrator's password (password). Needed where the chart is
# rendered without the cluster: 'helm template', Argo CD. If empty, the first install creates one and keeps it.
secret: ""

# Password of the administrator 'admin', of at least 15 characters. If empty, the first install generates one.
password: ""

# OpenShift gives each namespace its own users: --set podSecurityContext.runAsUser=null --set podSecurityContext.fsGroup=null
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  fsGroup: 10001
  seccompProfile: { type: RuntimeDefault }

# An upgrade is refused while a controller or router replica is not ready, because it would stop another one. Set true to upgrade anyway.
upgradeWhileDegraded: false

# IP addresses or networks of load balancers that tell the controllers and routers each client's address with the PROXY protocol. Name them here first, and
# then turn the protocol on with the Services' annotations. Whoever is in these networks can claim any address, so leave out the pods' network.
loadBalancers: []

controller:
  # 1, 3 or 5. With 3 or 5 (HA), the cluster survives the failure of a controller.
  replicas: 1
  # Used only if Helm finds no installed controller, or cannot query the cluster ('helm template', Argo CD). Kubernetes cannot change it later.
  # Set OrderedReady if such a tool installed one controller with chart 0.1.0.
  podManagementPolicy: Parallel
  # HOST:PORT at which routers and applications reach the controller, or the first one. Defaults to the name of its Service in the cluster.
  address: ""
  # The same for the other controllers.
  otherAddresses: []
  # Name of a ConfigMap. Its key ca.crt holds additional CAs to trust for identity providers. For the cluster's own CA: kube-root-ca.crt.
  authorities: ""
  service:
    type: ClusterIP
    annotations: {}
    # Local keeps the clients' addresses behind a load balancer that passes packets on. It needs another type than ClusterIP.
    externalTrafficPolicy: ""
  # The name that browsers open, for the portal and the web apps. It needs either acme or a tlsSecret.
  public:
    # HOST[:PORT], with another HOST than 'address'. Point it and *.HOST at the Service NAME-public, which has that port, or else 443.
    address: ""
    acme:
      # You agree to the CA's terms of service. The CA must reach the name at port 443.
      enabled: false
      email: ""
      # If empty, Let's Encrypt's.
      directory: ""
    # Name of a Secret of type kubernetes.io/tls. For web apps, its certificate must also have their wildcard.
    tlsSecret: ""
    # The domain of the web apps, if it is not HOST.
    webDomain: ""
    service:
      # With NodePort, the port of the address is the node port.
      type: LoadBalancer
      annotations: {}
      # Local keeps the clients' addresses behind a load balancer that passes packets on.
      externalTrafficPolicy: ""
  metrics:
    # Serves /metrics over HTTPS on port 9090 of the pods, with the routers' metrics. Every pod in the cluster can read them.
    enabled: false
    # For the Prometheus Operator.
    podMonitor:
      enabled: false
      labels: {}
  storage: 2Gi
  # If empty, the cluster's default. It cannot be changed later.
  storageClass: ""
  # Size of the Java heap, such as 2g. If empty, about half of the memory limit: TLS connections use memory outside the heap.
  heap: ""
  resources:
    # Add 5 MiB for every 1,000 identities.
    requests: { cpu: 250m, memory: 384Mi }
    limits: { memory: 2560Mi }
  nodeSelector: {}
  tolerations: []
  topologySpreadConstraints: []
  # Replaces the default, which prefers different machines.
  affinity: {}
  priorityClassName: ""
  podLabels: {}
  podAnnotations: {}
  # Extra environment variables, e.g. { name: ZITI_PEKKO_LOG, value: DEBUG } or { name: ZITI_PEKKO_LOG_FORMAT, value: json }.
  env: []

router:
  replicas: 2
  # Name of your own Secret, whose key 'token' has at least 32 random characters. The routers enroll with it. If empty, the chart generates one:
  # once with Helm, and at each render with 'helm template' or Argo CD.
  tokenSecret: ""
  # HOST:PORT at which applications reach the first router, the second one, and so on. Each gets a service of its own.
  # A router without an address is reachable only inside the cluster.
  addresses: []
  service:
    # With NodePort, the port of the address is the node port.
    type: LoadBalancer
    annotations: {}
    # Local keeps the clients' addresses, which direct paths through a NAT need.
    externalTrafficPolicy: ""
  storage: 100Mi
  storageClass: ""
  heap: ""
  resources:
    requests: { cpu: 250m, memory: 256Mi }
    limits: { memory: 2560Mi }
  nodeSelector: {}
  tolerations: []
  topologySpreadConstraints: []
  # Replaces the default, which prefers different machines.
  affinity: {}
  priorityClassName: ""
  podLabels: {}
  podAnnotations: {}
  # Extra environment variables, e.g. { name: ZITI_PEKKO_LOG, value: DEBUG } or { name: ZITI_PEKKO_LOG_FORMAT, value: json }.
  env: []

# Hosts the services that its identities may bind, and so makes servers in the cluster reachable. It needs no capability.
tunneler:
  # Defaults to 1 with 'join', and to 0 without.
  replicas: ""
  # For a tunneler beside the chart's own controller: name of a Secret. Its key 'token' holds what 'invite' printed.
  tokenSecret: ""
  # The only targets that the network may reach through it, such as "*.shop.svc.cluster.local" or 10.96.0.0/12:5432. If empty, all that a pod can reach.
  allowTargets: []
  # Further options of 'up', such as --no-direct.
  options: []
  # Name of a ConfigMap. Its key ca.crt holds additional CAs to trust for join.url.
  authorities: ""
  storage: 100Mi
  storageClass: ""
  heap: ""
  resources:
    requests: { cpu: 100m, memory: 192Mi }
    limits: { memory: 768Mi }
  nodeSelector: {}
  tolerations: []
  topologySpreadConstraints: []
  # Replaces the default, which prefers different machines.
  affinity: {}
  priorityClassName: ""
  podLabels: {}
  podAnnotations: {}
  env: []
