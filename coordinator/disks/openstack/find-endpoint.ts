// Finds a service in the catalogue of Keystone.
import { type Static, Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { Nullable } from '../../../shared/model/schema.ts';

/** The types under which a catalogue may list each service, the most precise first, and the versions of its API that Mortar can use. */
export const services = {
  Cinder: {
    types: ['volumev3', 'block-storage', 'volumev2', 'volume', 'block-store'],
    version: /^v3(\.\d+)?$/,
  },
  Nova: { types: ['compute'], version: /^v2(\.\d+)?$/ },
} as const;
export type Service = keyof typeof services;

/** What clouds.yaml says about a service. Null leaves the choice open. */
export interface EndpointChoice {
  readonly region: string | null;
  /** The preferred one first. */
  readonly interfaces: readonly string[];
  readonly type: string | null;
  readonly name: string | null;
  /** Replaces the catalogue. */
  readonly address: string | null;
}

const Name = Type.Optional(Nullable(Type.String()));
const Endpoint = Type.Object({ region: Name, region_id: Name, interface: Type.String(), url: Type.String() });
export const Catalog = Type.Array(
  Type.Object({ type: Name, name: Name, endpoints: Type.Optional(Type.Array(Endpoint)) }),
);

/** Returns the address of the service. Throws MortarError('bad-config') if none fits, or if the region is unclear. */
export function findEndpoint(
  service: Service,
  catalog: Static<typeof Catalog>,
  choice: EndpointChoice,
): string {
  if (choice.address !== null) return choice.address;
  const types: readonly string[] = choice.type === null ? services[service].types : [choice.type];
  const endpoints = types
    .flatMap((type) => catalog.filter((entry) => entry.type === type))
    .filter(({ name }) => !name || name === (choice.name ?? name))
    .flatMap((entry) => entry.endpoints ?? [])
    .map((endpoint) => ({ ...endpoint, region: endpoint.region ?? endpoint.region_id }));
  const offered = choice.interfaces.flatMap((name) => endpoints.filter((each) => each.interface === name));
  const regions = [...new Set(offered.map(({ region }) => region))];
  const marks = [choice.type, choice.name].flatMap((mark) => (mark === null ? [] : [`(${mark})`]));
  const what = [service, ...marks, 'with the interface', choice.interfaces.join(' or ')].join(' ');
  if (choice.region === null && regions.length > 1) {
    throw new MortarError(
      'bad-config',
      `${what} is in several regions: set region_name to one of ${regions.join(', ')}`,
    );
  }
  const found = offered.find(({ region }) => region === (choice.region ?? region));
  if (found !== undefined) return found.url;
  const where = choice.region === null ? '' : ` in the region ${choice.region}`;
  const others = regions.length === 0 ? '' : `; its regions are ${regions.join(', ')}`;
  throw new MortarError('bad-config', `the catalogue of Keystone has no ${what}${where}${others}`);
}
