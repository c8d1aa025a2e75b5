// What only minikube, kind and the preset cka need. A saved cluster starts without a terminal, so this is not in the
// bundle of those programs.
import { runFolderProvisioner } from '../../components/node/folder-provisioner.ts';
import { localPreset, withLocalPath, withLocalShape } from './local-preset.ts';

export const localParts = { localPreset, withLocalPath, withLocalShape, runFolderProvisioner };
