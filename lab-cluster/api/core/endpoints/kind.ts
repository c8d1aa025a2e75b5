// Endpoints: the addresses behind a Service, all in one object. EndpointSlices replace this older kind.
// Models pkg/apis/core/validation ValidateEndpoints.
import { defineKind, type Kind } from '../../kind.ts';
import { legacyIp, specialIp, warningsOfIp } from '../../shared/addresses/ip.ts';
import { ageColumn, column, nameColumn, NONE } from '../../shared/columns.ts';
import { type FieldError, invalid, required } from '../../shared/errors/field-errors.ts';
import { dns1123Label, dns1123Subdomain, portNumber, qualifiedName } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { ObjectReference } from '../../shared/object/object-reference.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { Editable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import { type Errors, follow } from '../../shared/validation/common-rules.ts';
import { validateProtocol } from '../../shared/validation/port-number-or-name.ts';
import type { Protocol } from '../pod/spec/container.ts';

export interface EndpointAddress {
  readonly ip: string;
  readonly hostname?: string;
  readonly nodeName?: string;
  readonly targetRef?: ObjectReference;
}

export interface EndpointPort {
  readonly name?: string;
  readonly port: number;
  readonly protocol?: Protocol;
  readonly appProtocol?: string;
}

export interface EndpointSubset {
  readonly addresses?: readonly EndpointAddress[];
  readonly notReadyAddresses?: readonly EndpointAddress[];
  readonly ports?: readonly EndpointPort[];
}

export interface Endpoints extends KubeObject {
  readonly apiVersion: 'v1';
  readonly kind: 'Endpoints';
  readonly subsets?: readonly EndpointSubset[];
}

const SHOWN = 3;

export const endpoints: Kind<Endpoints> = defineKind<Endpoints>({
  group: '',
  version: 'v1',
  kind: 'Endpoints',
  plural: 'endpoints',
  singular: 'endpoints',
  shortNames: ['ep'],
  categories: [],
  namespaced: true,
  createOnUpdate: true,
  subresources: [],
  setDefaults: (object) => {
    for (const subset of object.subsets ?? []) {
      const ports: readonly Editable<EndpointPort>[] = subset.ports ?? [];
      for (const port of ports) port.protocol ??= 'TCP';
    }
  },
  validate: validateEndpoints,
  validateUpdate: (next, previous, release) =>
    deepEqual(next.subsets, previous.subsets) ? [] : validateEndpoints(next, release),
  warnings: warningsOfEndpoints,
  deprecated: 'deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  columns: [
    nameColumn,
    column('Endpoints', 'The first three ready addresses with their ports.', printedEndpoints),
    ageColumn,
  ],
});

/** Models printers/internalversion formatEndpoints. */
function printedEndpoints(object: Endpoints): string {
  const subsets = object.subsets ?? [];
  if (subsets.length === 0) return NONE;
  const shown: string[] = [];
  let total = 0;
  for (const { addresses = [], ports = [] } of subsets) {
    if (ports.length === 0) {
      for (const address of addresses) if (total++ < SHOWN) shown.push(address.ip);
    }
    for (const port of ports) {
      for (const address of addresses) if (total++ < SHOWN) shown.push(joinHostPort(address.ip, port.port));
    }
  }
  const text = shown.join(',');
  return total > SHOWN ? `${text} + ${total - SHOWN} more...` : text;
}

/** An address that contains colons gets brackets. Models net.JoinHostPort. */
function joinHostPort(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** No warnings for the endpoints controller, which corrects addresses before it writes them. */
function warningsOfEndpoints({ metadata, subsets = [] }: Endpoints): readonly string[] {
  if (metadata.labels?.['endpoints.kubernetes.io/managed-by'] === 'endpoint-controller') return [];
  return subsets.flatMap((subset, index) =>
    (['addresses', 'notReadyAddresses'] as const).flatMap((list) =>
      (subset[list] ?? []).flatMap(({ ip = '' }, place) => warningsOfIp(`subsets[${index}].${list}[${place}].ip`, ip)),
    ),
  );
}

function validateEndpoints({ subsets = [] }: Endpoints, release: Release): readonly FieldError[] {
  const errors: Errors = [];
  for (const [index, { addresses = [], notReadyAddresses = [], ports = [] }] of subsets.entries()) {
    const at = `subsets[${index}]`;
    if (addresses.length === 0 && notReadyAddresses.length === 0)
      errors.push(required(at, 'must specify `addresses` or `notReadyAddresses`'));
    for (const [place, address] of addresses.entries())
      validateAddress(errors, `${at}.addresses[${place}]`, address, release);
    for (const [place, address] of notReadyAddresses.entries())
      validateAddress(errors, `${at}.notReadyAddresses[${place}]`, address, release);
    for (const [place, { name, port, protocol, appProtocol }] of ports.entries()) {
      const here = `${at}.ports[${place}]`;
      if (ports.length > 1 && !name) errors.push(required(`${here}.name`));
      else if (name) follow(errors, `${here}.name`, name, dns1123Label);
      for (const problem of portNumber(port)) errors.push(invalid(`${here}.port`, port, problem));
      validateProtocol(errors, `${here}.protocol`, protocol);
      if (appProtocol !== undefined) follow(errors, `${here}.appProtocol`, appProtocol, qualifiedName);
    }
  }
  return errors;
}

function validateAddress(
  errors: Errors,
  at: string,
  { ip = '', hostname, nodeName }: EndpointAddress,
  release: Release,
): void {
  follow(errors, `${at}.ip`, ip, () => legacyIp(ip, release));
  if (hostname) follow(errors, `${at}.hostname`, hostname, dns1123Label);
  if (nodeName !== undefined) follow(errors, `${at}.nodeName`, nodeName, dns1123Subdomain);
  // Rejects addresses that other machines cannot reach, like loopback addresses.
  follow(errors, `${at}.ip`, ip, specialIp);
}
