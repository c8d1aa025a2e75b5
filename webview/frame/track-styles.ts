// The look that the tracks of the history and of a stretch of time share: a rail, dots with labels below them, and a
// handle.
import { addStyles } from '../theme/styles.ts';
import styles from './track-styles.css' with { type: 'text' };

addStyles(styles);
