// What the runtime records about a container whose real program it doesn't run, or runs only in part. Plain data.
import type { PlaceholderPorts, Unsimulated } from '../../../unix/unsimulated.ts';

export type { PlaceholderPorts };

export type StartGap = Unsimulated | { readonly type: 'undescribed-tag' };
