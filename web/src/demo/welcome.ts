import { ref } from 'vue'

/** On the sign-in page, the demo's bar introduces the product. */
export const isAtSignIn = ref(false)
