import { ref } from 'vue'

/** True on the sign-in page, where the demo's bar introduces the product. */
export const isAtSignIn = ref(false)
