import type { InjectionKey, Ref } from 'vue'

/** Tells the forms on a case's page that words were added since the result, so that passing the check takes a reason. */
export const IS_DISPUTED: InjectionKey<Readonly<Ref<boolean>>> = Symbol()
