import type { InjectionKey } from 'vue'

/** Provided by a page that shows the alarm for all dangers, so that a case on it does not repeat its own. */
export const HAS_PAGE_ALARM: InjectionKey<boolean> = Symbol()
