// What only a cluster of minikube or kind needs. A saved one starts without a terminal, so this is not in the bundle of those programs.
import { runFolderProvisioner } from '../../components/node/folder-provisioner.ts';
import { localPreset, withLocalShape } from './local-preset.ts';

export const localParts = { localPreset, withLocalShape, runFolderProvisioner };
