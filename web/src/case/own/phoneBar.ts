import type { InjectionKey, Ref } from 'vue'

/** The bottom bar of a resident's case page, which holds the controls for their next step. */
export const PHONE_BAR: InjectionKey<Ref<HTMLElement | undefined>> = Symbol()
