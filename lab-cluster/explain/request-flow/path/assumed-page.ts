// Finds the HTTP answers that say nothing about the real program, although its image is known.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { definitionOf } from '../../../manifests/application/assumptions/known-image.ts';
import { type CallFacts, portIn } from './call-facts.ts';

/** The image that has answered this call with a stand-in for its pages. */
export function imageWithAssumedPage({ receiver, request, source }: CallFacts): string | undefined {
  if (receiver === undefined || !request.result?.status || request.result.failure) return undefined;
  const { around } = source.application(source.nowUs);
  const { containers } = receiver.spec;
  const port = portIn(request.endpoint) || request.port;
  const declaresPort = ({ ports = [] }: Container): boolean =>
    ports.some(({ containerPort }) => containerPort === port);
  const hasUsualPort = (container: Container): boolean =>
    definitionOf(container, around)?.ports?.includes(port) === true;
  const server =
    containers.length === 1 ? containers[0] : (containers.find(declaresPort) ?? containers.find(hasUsualPort));
  return server && definitionOf(server, around)?.hasAssumedPages ? server.image : undefined;
}
