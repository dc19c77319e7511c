# Prometheus settings for a coordinator: copy these parts to prometheus.yml. To create the token, run on the coordinator host:
#   mortar token create prometheus --role viewer --ttl 365d
# Its text alone goes into the file that is named below, which only Prometheus may read.
rule_files:
  - mortar.rules.yml

scrape_configs:
  - job_name: mortar            # the alerts know it by this name
    scrape_interval: 15s
    authorization:
      credentials_file: mortar.token
    # With standby coordinators, list all of them as targets. Only the leader then returns the metrics of the cluster, so each alert fires
    # once. For one target, such as a load balancer, remove the parameter.
    params:
      cluster: [if-leading]
    static_configs:
      - targets: ['127.0.0.1:7480']
    # From another machine the coordinator is reached by TLS. It is known by its own certificate, a copy of
    # /var/lib/mortar-coordinator/tls/certificate.pem there:
    # scheme: https
    # tls_config:
    #   ca_file: mortar.pem
    #   server_name: mortar-coordinator
