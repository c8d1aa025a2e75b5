// `agnhost crd-conversion-webhook`: converts between `hostPort` in version v1, and `host` and `port` in v2.
// Simplified: it does so for every API group. The real program knows only one.
import { REVIEW_FLAGS, type Reviewer, serveReviews } from './review-server.ts';
import { defineSubcommand } from './subcommand.ts';

interface Converted {
  readonly apiVersion: string;
  readonly hostPort?: string;
  readonly host?: string;
  readonly port?: string;
}

export const conversionWebhook = defineSubcommand({
  flags: REVIEW_FLAGS,
  run: (process, flags) => serveReviews(process, flags, new Map([['/crdconvert', convertAll]])),
});

const convertAll: Reviewer<{ desiredAPIVersion: string; objects: readonly Converted[] }> = function* ({
  desiredAPIVersion,
  objects,
}) {
  const convertedObjects = objects.map((object) => convert(object, desiredAPIVersion));
  const message = convertedObjects.find((result) => typeof result === 'string');
  return message === undefined
    ? { convertedObjects, result: { status: 'Success' } }
    : { result: { status: 'Failure', message } };
};

/** Returns the object in the other version, or an error. */
function convert({ hostPort, host, port, ...rest }: Converted, apiVersion: string): object | string {
  const direction = [rest.apiVersion, apiVersion].map((each) => each.split('/')[1]).join(' to ');
  if (direction === 'v2 to v1')
    return { ...rest, apiVersion, hostPort: (host ?? port) === undefined ? undefined : [host, port].join(':') };
  if (direction !== 'v1 to v2') return `there is no conversion from ${direction}`;
  const parts = hostPort?.split(':');
  if (parts !== undefined && parts.length !== 2) return `hostPort "${hostPort}" must have the form host:port`;
  return { ...rest, apiVersion, host: parts?.[0], port: parts?.[1] };
}
