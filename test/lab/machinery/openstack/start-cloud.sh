#!/bin/sh
# Starts OpenStack on this server of a lab: first `start-cloud.sh ADDRESS PASSWORD keystone`, then, when the addresses of the other services
# are in its catalogue, the same with `others`. Storage and hypervisor are the drivers that OpenStack has for its own tests.
set -eu
address=$1
password=$2

database() { echo "mysql+pymysql://cloud:$password@localhost/$1?unix_socket=/run/mysqld/mysqld.sock"; }

# The part of a configuration with which a service logs in to another one.
login() {
  cat <<END
[$1]
auth_type = password
auth_url = http://$address:5000/v3
username = admin
password = $password
project_name = admin
user_domain_id = default
project_domain_id = default
region_name = lab
END
}

run() {
  name=$1
  shift
  systemd-run --quiet --unit="cloud-$name" --property=StandardError="file:/var/log/cloud/$name.log" \
    --property=StandardOutput="file:/var/log/cloud/$name.log" "$@"
}
# uwsgi closes each connection. Without the header, clients send their next request on it.
serve() {
  run "$1" uwsgi --plugin python3 --http-socket "$address:$2" --wsgi-file "/usr/bin/$3" --master --die-on-term \
    --processes 2 --enable-threads --buffer-size 65535 --lazy-apps --need-app \
    --add-header 'Connection: close'
}
program() {
  run "$1" --setenv=PYTHONPATH=/var/lib/cinder python3 -c "from $2 import main; main()" --config-file "$3"
}

if [ "$3" = keystone ]; then
  mkdir -p /etc/keystone /etc/cinder /etc/placement /etc/nova /var/lib/cinder /var/lib/nova /var/log/cloud
  echo "127.0.0.1 localhost $(hostname)" >>/etc/hosts
  echo 'NODENAME=rabbit@localhost' >/etc/rabbitmq/rabbitmq-env.conf
  systemctl start mariadb
  for name in keystone cinder placement nova_api nova nova_cell0; do
    mariadb -e "CREATE DATABASE $name"
  done
  mariadb -e "CREATE USER cloud@localhost IDENTIFIED BY '$password'; GRANT ALL ON *.* TO cloud@localhost"
  printf '[database]\nconnection = %s\n' "$(database keystone)" >/etc/keystone/keystone.conf
  keystone-manage db_sync
  keystone-manage fernet_setup --keystone-user root --keystone-group root
  keystone-manage credential_setup --keystone-user root --keystone-group root
  url=http://$address:5000/v3
  keystone-manage bootstrap --bootstrap-password "$password" --bootstrap-region-id lab \
    --bootstrap-admin-url "$url" --bootstrap-internal-url "$url" --bootstrap-public-url "$url"
  serve keystone 5000 keystone-wsgi-public
  exit
fi

cat >/etc/cinder/cinder.conf <<END
[DEFAULT]
transport_url = rabbit://guest:guest@127.0.0.1:5672/
api_paste_config = /etc/cinder/api-paste.ini
resource_query_filters_file = /etc/cinder/resource_filters.json
state_path = /var/lib/cinder
enabled_backends = test
osapi_max_limit = 3
[test]
volume_driver = lab_driver.LabDriver
volume_backend_name = test
[database]
connection = $(database cinder)
[oslo_concurrency]
lock_path = /var/lib/cinder
$(login keystone_authtoken)
$(login nova)
END
cat >/etc/placement/placement.conf <<END
[placement_database]
connection = $(database placement)
$(login keystone_authtoken)
END
cat >/etc/nova/nova.conf <<END
[DEFAULT]
transport_url = rabbit://guest:guest@127.0.0.1:5672/
compute_driver = fake.MediumFakeDriver
state_path = /var/lib/nova
my_ip = $address
[api_database]
connection = $(database nova_api)
[database]
connection = $(database nova)
[oslo_concurrency]
lock_path = /var/lib/nova
[cinder]
os_region_name = lab
$(login keystone_authtoken)
$(login service_user)
send_service_user_token = true
$(login placement)
$(login neutron)
END

# The test driver of Cinder cannot enlarge volumes.
cat >/var/lib/cinder/lab_driver.py <<END
from cinder.tests.fake_driver import FakeLoggingVolumeDriver
class LabDriver(FakeLoggingVolumeDriver):
    def extend_volume(self, volume, new_size):
        pass
END

# Nova asks Neutron for the ports of its servers, which have none here.
cat >/var/lib/nova/no-ports.py <<END
import http.server
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(b'{"ports": [], "security_groups": [], "networks": [], "extensions": []}')
http.server.ThreadingHTTPServer(("$address", 9696), Handler).serve_forever()
END

systemctl start rabbitmq-server
cinder-manage db sync
placement-manage db sync
nova-manage api_db sync
nova-manage cell_v2 map_cell0 --database_connection "$(database nova_cell0)"
nova-manage db sync
nova-manage cell_v2 create_cell --name cell1
run neutron python3 /var/lib/nova/no-ports.py
serve cinder-api 8776 cinder-wsgi
serve placement 8778 placement-api
serve nova-api 8774 nova-api-wsgi
program cinder-scheduler cinder.cmd.scheduler /etc/cinder/cinder.conf
program cinder-volume cinder.cmd.volume /etc/cinder/cinder.conf
program nova-conductor nova.cmd.conductor /etc/nova/nova.conf
program nova-scheduler nova.cmd.scheduler /etc/nova/nova.conf
program nova-compute nova.cmd.compute /etc/nova/nova.conf
