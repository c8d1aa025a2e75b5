// Finds the ports of an image whose file says that a variable chooses one of them.
import type { ImageDefinition } from './image-definition.ts';

/** Matches `8080`, `:8080` and `http://+:8080`, but not the `tcp://…` with which the kubelet announces a Service. */
const PORT = /^(?:(?:https?:\/\/)?[\w.*+-]*:)?(\d{1,5})\/?$/;

/** Undefined if no variable of `portFrom` names a port. */
export function movedPorts(
  { portFrom = [], ports = [] }: ImageDefinition,
  variable: (name: string) => string | undefined,
): readonly number[] | undefined {
  const port = portFrom
    .map((name) => Number(PORT.exec(variable(name) ?? '')?.[1]))
    .find((number) => number >= 1 && number <= 65_535);
  return port === undefined ? undefined : [...new Set([port, ...ports.slice(1)])];
}
