// The tag in templates of React 19, Vue 3 and Svelte 5, each of which has a list of its own. Where one of them is not installed, its part is nothing.

import type { CoPartition } from './co-partition.js';
import type { ChangeDetail, ErrorDetail, PinDetail } from './events.js';

/** What can be written in the tag; docs/embed.md says what each does. */
export interface CoPartitionAttributes {
  link?: string;
  preset?: string;
  panel?: string;
  lang?: string;
  theme?: string;
  controls?: string;
  compact?: boolean;
  caption?: boolean;
  legend?: boolean;
  heading?: string;
  concealed?: boolean;
  autoplay?: boolean;
  'key-from'?: string;
  static?: boolean;
  step?: number | string | null;
  full?: string | null;
}

/** The attributes of the inline button: the id of its figure, and the link fields that it sets. */
export interface CoPartitionSetAttributes {
  for: string;
  fields: string;
}

/** The attributes of the live value: the id of its figure, and a path in that figure's report. */
export interface CoPartitionValueAttributes {
  for: string;
  path: string;
}

/** The attributes of conditional prose. `equals` lists unformatted values, separated by `|`; the default is `true`. */
export interface CoPartitionIfAttributes extends CoPartitionValueAttributes {
  equals?: string;
}

/** The attributes of a question whose answer is the value at `path`. */
export interface CoPartitionGuessAttributes extends CoPartitionValueAttributes {
  /** Formatted values, separated by `|`. */
  options: string;
  /** The options that chance predicts. They are credited even if the figure's keys give another answer. */
  expected?: string;
  /** Link fields that are applied before the answer is read. */
  fields?: string;
  /** The ids of elements that stay invisible until then, separated by spaces. */
  reveals?: string;
}

/** The attributes of the table of remainders. */
export interface CoPartitionCycleAttributes {
  /** Two partition counts, separated by `|`. */
  counts: string;
}

/** The events, by their names. */
export interface CoPartitionEvents {
  'cp-change': CustomEvent<ChangeDetail>;
  'cp-pin': CustomEvent<PinDetail>;
  'cp-ready': CustomEvent<undefined>;
  'cp-render': CustomEvent<undefined>;
  'cp-error': CustomEvent<ErrorDetail>;
}

/** Those who hear them, as React and Svelte write it: `oncp-change`. */
export type CoPartitionListeners = { [Name in keyof CoPartitionEvents as `on${Name}`]?: (event: CoPartitionEvents[Name]) => void };

// @ts-ignore React is not installed
declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      // @ts-ignore React is not installed
      'co-partition': import('react').DetailedHTMLProps<import('react').HTMLAttributes<CoPartition>, CoPartition> & CoPartitionAttributes & CoPartitionListeners;
      // @ts-ignore React is not installed
      'co-partition-set': import('react').HTMLAttributes<HTMLElement> & CoPartitionSetAttributes;
      // @ts-ignore React is not installed
      'co-partition-value': import('react').HTMLAttributes<HTMLElement> & CoPartitionValueAttributes;
      // @ts-ignore React is not installed
      'co-partition-if': import('react').HTMLAttributes<HTMLElement> & CoPartitionIfAttributes;
      // @ts-ignore React is not installed
      'co-partition-guess': import('react').HTMLAttributes<HTMLElement> & CoPartitionGuessAttributes;
      // @ts-ignore React is not installed
      'co-partition-cycle': import('react').HTMLAttributes<HTMLElement> & CoPartitionCycleAttributes;
    }
  }
}

// @ts-ignore Vue is not installed
declare module 'vue' {
  interface GlobalComponents {
    'co-partition': new () => {
      // @ts-ignore Vue is not installed
      $props: import('vue').HTMLAttributes & import('vue').PublicProps & CoPartitionAttributes;
      // @ts-ignore Vue is not installed
      $emit: import('vue').EmitFn<{ [Name in keyof CoPartitionEvents]: (event: CoPartitionEvents[Name]) => void }>;
    };
    // @ts-ignore Vue is not installed
    'co-partition-set': new () => { $props: import('vue').HTMLAttributes & CoPartitionSetAttributes };
    // @ts-ignore Vue is not installed
    'co-partition-value': new () => { $props: import('vue').HTMLAttributes & CoPartitionValueAttributes };
    // @ts-ignore Vue is not installed
    'co-partition-if': new () => { $props: import('vue').HTMLAttributes & CoPartitionIfAttributes };
    // @ts-ignore Vue is not installed
    'co-partition-guess': new () => { $props: import('vue').HTMLAttributes & CoPartitionGuessAttributes };
    // @ts-ignore Vue is not installed
    'co-partition-cycle': new () => { $props: import('vue').HTMLAttributes & CoPartitionCycleAttributes };
  }
}

// @ts-ignore Svelte is not installed
declare module 'svelte/elements' {
  interface SvelteHTMLElements {
    // @ts-ignore Svelte is not installed
    'co-partition': import('svelte/elements').HTMLAttributes<CoPartition> & CoPartitionAttributes & CoPartitionListeners;
    // @ts-ignore Svelte is not installed
    'co-partition-set': import('svelte/elements').HTMLAttributes<HTMLElement> & CoPartitionSetAttributes;
    // @ts-ignore Svelte is not installed
    'co-partition-value': import('svelte/elements').HTMLAttributes<HTMLElement> & CoPartitionValueAttributes;
    // @ts-ignore Svelte is not installed
    'co-partition-if': import('svelte/elements').HTMLAttributes<HTMLElement> & CoPartitionIfAttributes;
    // @ts-ignore Svelte is not installed
    'co-partition-guess': import('svelte/elements').HTMLAttributes<HTMLElement> & CoPartitionGuessAttributes;
    // @ts-ignore Svelte is not installed
    'co-partition-cycle': import('svelte/elements').HTMLAttributes<HTMLElement> & CoPartitionCycleAttributes;
  }
}
