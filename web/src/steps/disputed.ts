import type { InjectionKey, Ref } from 'vue'

/** True if the reporter added text after the result. Passing the check then requires a reason. */
export const IS_DISPUTED: InjectionKey<Readonly<Ref<boolean>>> = Symbol()
