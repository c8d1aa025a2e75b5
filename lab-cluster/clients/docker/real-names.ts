// Tells a typing mistake from a command or flag that only the real docker or podman has.
// Simplified: a name counts as real under every command.
import { editDistance } from '../../api/shared/names/nearest-name.ts';
import type { EngineName } from './engine.ts';

const COMMAND_WORDS = `
ai artifact attach auto-update bake build builder buildx checkpoint cleanup clone commit compose config container context cp
create debug desktop dial-stdio diff du events exec exists export extension farm generate healthcheck history image images
imagetools import info init inspect install kill kube list load login logout logs ls machine manifest mcp model mount network node
offload pause play plugin pod port prune ps pull push quadlet remove rename restart restore rm rmi run runlabel save sbom scan
scout scp search secret service sign stack start stats stop swarm system tag top tree trust umount unmount unpause unshare untag
update use version volume wait`.split(/\s/);

const LONG_FLAGS = `
add-host all all-tags allow annotation archive attach attest author blkio-weight blkio-weight-device build-arg build-context
builder cache-from cache-to call cap-add cap-drop cgroup-parent cgroupns change check checkpoint checkpoint-dir cidfile compress
cpu-count cpu-percent cpu-period cpu-quota cpu-rt-period cpu-rt-runtime cpu-shares cpus cpuset-cpus cpuset-mems debug detach
detach-keys details device device-cgroup-rule device-read-bps device-read-iops device-write-bps device-write-iops digests
disable-content-trust dns dns-opt dns-option dns-search domainname entrypoint env env-file expose file filter follow follow-link
force force-rm format gpus group-add health-cmd health-interval health-retries health-start-interval health-start-period
health-timeout help hostname human iidfile init input interactive io-maxbandwidth io-maxiops ip ip6 ipc isolation kernel-memory
label label-file last latest link link-local-ip load log-driver log-opt mac-address memory memory-reservation memory-swap
memory-swappiness message metadata-file mount name names net net-alias network network-alias no-cache no-cache-filter
no-healthcheck no-pause no-prune no-stdin no-stream no-trunc oom-kill-disable oom-score-adj output password password-stdin pid
pids-limit platform pod privileged progress provenance publish publish-all pull push quiet read-only restart rm rmi runtime sbom
secret security-opt shm-size sig-proxy signal since size squash ssh stop-signal stop-timeout storage-opt sysctl tag tail target
time timeout timestamps tmpfs tree tty type ulimit until use-api-socket user username userns uts volume volume-driver volumes
volumes-from workdir`.split(/\s/);

/** `name`: such as `image prune`. */
export function isMistypedCommand(name: string): boolean {
  return name.split(' ').some((word) => !word.startsWith('-') && !COMMAND_WORDS.includes(word));
}

/** The list lacks most flags that only podman has, so there a mistake must resemble a listed flag. */
export function isMistypedFlag(tool: EngineName, written: string): boolean {
  // Empty for a short flag.
  const name = written.slice(2);
  if (name === '' || LONG_FLAGS.includes(name)) return false;
  return tool === 'docker' || (name.length > 3 && LONG_FLAGS.some((real) => editDistance(name, real, 1) === 1));
}
