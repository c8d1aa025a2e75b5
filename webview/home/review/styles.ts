// The styles of the review.
import { addStyles } from '../../theme/styles.ts';
import styles from './styles.css' with { type: 'text' };

addStyles(styles);
