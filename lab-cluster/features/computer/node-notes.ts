// Some tools succeed on the computer although the user means a node: an editor opens an empty file, and ps finds no
// kubelet. They say so. Other tools fail because the nodes of a tutorial have other names.
import { namingNodes } from '../../cluster/inputs/course-nodes.ts';
import type { Process } from '../../unix/program.ts';
import { wholePath } from '../../unix/system/gap-notes.ts';
import type { Tool } from '../../unix/tool.ts';
import { computerGapNotes, loginAdvice } from './computer-gaps.ts';
import { type ComputerLink, isUsersCluster, machinesOf } from './computer-link.ts';
import { notingIgnoredFlags } from './ignored-flags.ts';

const EDITORS = ['nano', 'vi', 'vim'];
const KERNEL_TOOLS = ['iptables', 'iptables-save', 'ipvsadm', 'nft', 'sysctl'];
const LISTING_TOOLS = ['netstat', 'ps', 'ss'];
const COMPONENT = /apiserver|containerd|controller-manager|etcd|kube-|kubelet|scheduler/;

export function withNodeNotes(tools: readonly Tool[], link: ComputerLink): readonly Tool[] {
  let listingPid: number | undefined;
  const seeksComponent = ({ argv }: Process): boolean => argv.some((word) => COMPONENT.test(word));
  const noting = (tool: Tool, meansNode: (process: Process) => boolean): Tool => ({
    ...tool,
    *run(process) {
      const code = yield* tool.run(process);
      if (meansNode(process))
        yield* process.complain(`kubelab: this command sees only your computer, not the nodes. ${loginAdvice(link)}\n`);
      return code;
    },
  });
  return notingIgnoredFlags(tools, link).map((tool): Tool => {
    const isAmong = (names: readonly string[]): boolean => tool.names.some((name) => names.includes(name));
    if (isAmong(EDITORS)) return refusingNodePaths(tool, link);
    if (isAmong(['kubectl', 'ssh']))
      return {
        ...tool,
        run: (process) => namingNodes(process, machinesOf(link), tool.run(process), () => isUsersCluster(link)),
      };
    if (isAmong(KERNEL_TOOLS)) return noting(tool, () => true);
    if (isAmong(['pgrep', 'pidof'])) return noting(tool, seeksComponent);
    // The parts of a pipeline get consecutive numbers.
    if (isAmong(['grep'])) return noting(tool, (process) => process.pid - 1 === listingPid && seeksComponent(process));
    if (!isAmong(LISTING_TOOLS)) return tool;
    return {
      ...tool,
      run(process) {
        listingPid = process.pid;
        return tool.run(process);
      },
    };
  });
}

/** Simplified: a real editor opens the file, and fails only when the user saves it. */
function refusingNodePaths(editor: Tool, link: ComputerLink): Tool {
  return {
    ...editor,
    *run(process) {
      for (const path of process.argv.slice(1).map((word) => wholePath(process, word))) {
        const note = computerGapNotes(link).onPath?.(path);
        if (note === undefined || process.files.facts(path.replace(/[^/]*$/, '')).ok) continue;
        yield* process.complain(`kubelab: ${note}\n`);
        return 1;
      }
      return yield* editor.run(process);
    },
  };
}
