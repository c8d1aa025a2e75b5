// What the pod of a network plugin gets from its container.
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import type { Context } from '../../../base/sim/sim.ts';
import type { Files } from '../../../unix/files/files.ts';
import type { Transport } from '../../client/client.ts';
import type { ApiServiceCaller } from '../api-service.ts';

export interface PluginHost extends ApiServiceCaller {
  readonly transport: Transport;
  /** Its service account. */
  readonly user: UserInfo;
  readonly pod: { readonly namespace: string; readonly name: string };
  readonly argv: readonly string[];
  readonly readFile: (path: string) => string | undefined;
  readonly mounted: (path: string) => { readonly files: Files; readonly path: string } | undefined;
  readonly print: (line: string) => void;
  readonly ended: (cause: Context, exitCode: number) => void;
}

/** Writes a file into a volume of the container. Without such a volume the node never sees it. */
export function writeToNode({ mounted }: PluginHost, path: string, content: string, mode = 0o644): void {
  const found = mounted(path);
  if (found?.files.writeFile(found.path, content).ok === true) found.files.changeMode(found.path, mode);
}
