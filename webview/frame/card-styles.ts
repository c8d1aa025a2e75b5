// The look of the card in each shape, and of each way in which it saves room.
import { addStyles } from '../theme/styles.ts';
import styles from './card-styles.css' with { type: 'text' };

addStyles(styles);
