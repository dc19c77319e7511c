// Gives an installed coordinator host every kind of secret, as an operator would, and reads those that its programs have created.
import { randomBytes } from 'node:crypto';
import { present } from '../../../../shared/lib/assert.ts';
import type { Server } from '../servers/server.ts';

/** Nothing listens on this port of the server, so each use of a secret fails and is logged. */
const closedPort = 5999;
const nowhere = `127.0.0.1:${closedPort}`;

export interface PlantedSecrets {
  /** By kind. */
  readonly secrets: ReadonlyMap<string, string>;
  /** Points the coordinator and the agent to a bus with a password, which does not exist. */
  moveBus(): Promise<void>;
}

/** `server` must also have a volume, and be the gateway of the S3 share `share`. */
export async function plantSecrets(server: Server, share: string): Promise<PlantedSecrets> {
  const secrets = await readOwnSecrets(server);
  function keep(kind: string, secret = randomBytes(24).toString('hex')): string {
    secrets.set(kind, secret);
    return secret;
  }
  const create = async (line: string, field: string): Promise<string> =>
    keep(line, present(JSON.parse(await server.sh(`mortar ${line} --json`))[field], field));
  const token = await create('token create admin --role admin', 'text');
  const joinToken = await create('join-token create', 'token');
  await create(`share key create ${share} --no-wait`, 'secret');

  const mail = {
    host: '127.0.0.1',
    port: closedPort,
    user: 'me',
    from: 'a@example.org',
    to: ['b@example.org'],
  };
  const targets = {
    hook: { webhook: { url: `http://${nowhere}/${keep('stored URL')}`, secret: keep('stored webhook key') } },
    mail: { email: { ...mail, password: keep('stored mail password') } },
  };
  for (const [name, target] of Object.entries(targets))
    await server.sh(
      `curl -sS --fail-with-body -X PUT --oauth2-bearer ${token} --json '${JSON.stringify(target)}' http://127.0.0.1:7480/v1/notifications/${name}`,
    );

  const auth = {
    ...{ auth_url: `http://${nowhere}/v3`, username: 'me', password: keep('cloud password') },
    ...{ project_id: 'storage', user_domain_name: 'Default' },
  };
  await server.writeFile('/etc/openstack/clouds.yaml', JSON.stringify({ clouds: { own: { auth } } }));
  await server.writeFile('/etc/mortar/hook.key', keep('webhook key'));
  await server.writeFile('/etc/mortar/mail.key', keep('mail password'));
  const context = `[contexts.own]\nurl = "http://127.0.0.1:7480"\ntoken = "${token}"\n`;
  await server.sh(`umask 077; mkdir -p ~/.config/mortar; echo '${context}' >~/.config/mortar/config.toml`);
  await server.sh(`cat >>/etc/mortar/coordinator.toml <<END
    # Formerly ${keep('comment')}
    [notify.webhooks.chat]
    url = "http://${nowhere}/hooks/${keep('URL')}"
    secret_file = "/etc/mortar/hook.key"
    [notify.email]
    ${Object.entries(mail)
      .map(([key, value]) => `${key} = ${JSON.stringify(value)}`)
      .join('\n')}
    password_file = "/etc/mortar/mail.key"
    [disks]
    size = "1GiB"
    openstack.cloud = "own"\nEND
    systemctl restart mortar-coordinator
    mortar notify test || true
    mortar backup
    mortar freeze --reason '${token} ${joinToken}'`);

  const bus = `nats://me:${keep('bus password')}@${nowhere}`;
  return {
    secrets,
    async moveBus() {
      await server.sh(`sed -i '/^\\[nats\\]/a url = "${bus}"' /etc/mortar/coordinator.toml
        printf '[nats]\\nservers = ["${bus}"]\\n' >>/etc/mortar/agent.toml
        systemctl restart --no-block mortar-agent
        systemctl stop mortar-coordinator`);
    },
  };
}

const privateKey = /PRIVATE KEY-----(?:\n|\\n)([\w+/]{64})/g;
const busKey = /(S[OAU][A-Z2-7]{56})/g;
const state = '/var/lib/mortar-coordinator';
const identity = '/var/lib/mortar/agent/identity.json';
const ownSecrets: readonly [kind: string, files: string, form: RegExp][] = [
  ['key of orders or TLS', `${state}/intents.db*`, privateKey],
  ['key of the bus', `${state}/intents.db*`, busKey],
  ['key of the agent', identity, busKey],
  ['credential of the agent', identity, /"jwt": "(.*)"/g],
  ['key of the S3 gateway', '/var/lib/mortar/s3/*.pem', privateKey],
  ['login of a volume', '/var/lib/glusterd/vols/*/info', /^(?:username|password)=(.+)/gm],
];

async function readOwnSecrets(server: Server): Promise<Map<string, string>> {
  const secrets = new Map<string, string>();
  for (const [kind, files, form] of ownSecrets) {
    const found = [...(await server.sh(`cat ${files} | tr -cd '[:print:]\\n'`)).matchAll(form)];
    present(found[0], `a ${kind} in ${files}`);
    for (const [index, [, secret = '']] of found.entries()) secrets.set(`${kind} ${index}`, secret);
  }
  return secrets;
}
