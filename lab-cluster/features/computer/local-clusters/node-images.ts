// Copies images from the computer's docker to nodes, as an archive that each node's runtime loads.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { runtimeOf } from '../../../components/node/runtime/products/registry.ts';
import { contentFile } from '../../../unix/files/open-regular-file.ts';
import type { Bytes } from '../../../unix/program.ts';
import { type Caller, fail, onNode, runProgram } from './context.ts';

const LOADERS = { containerd: 'ctr -n k8s.io images import -', docker: 'docker load', 'cri-o': 'podman load' } as const;

/** Undefined if docker does not have the image. */
export function* savedImage(ctx: Caller, image: string): Task<Bytes | undefined> {
  const { files, pid } = ctx.process;
  const path = `/tmp/image-${pid}.tar`;
  const code = yield* runProgram(ctx, ['docker', 'save', '-o', path, '--', image], {
    descriptors: new Map([[2, undefined]]),
  });
  const read = files.readFile(path);
  files.remove(path);
  return code === 0 && read.ok ? read.value : undefined;
}

export function* loadArchive({ process: parent, link }: Caller, archive: Bytes, nodes: readonly Machine[]): Task<void> {
  for (const node of nodes) {
    const command = `${LOADERS[runtimeOf(node).name]} > /dev/null`;
    const descriptors = new Map([[0, contentFile(archive)]]);
    const code = yield* parent
      .fork((process) => onNode({ process, link }, node, command, { stdin: true }), { descriptors })
      .wait();
    if (code !== 0) fail(`the node ${node.name} could not load the image`);
  }
}
