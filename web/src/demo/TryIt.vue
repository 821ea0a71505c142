<script setup lang="ts">
import { onScopeDispose } from 'vue'
import type { DemoLogin } from '../api/types'
import RoleList from './RoleList.vue'
import { isAtSignIn } from './welcome'
import { t } from './words'

/** The demo's part of the sign-in page. */
defineProps<{ people: DemoLogin[]; busy: boolean }>()
const emit = defineEmits<{ chosen: [person: DemoLogin] }>()

isAtSignIn.value = true
onScopeDispose(() => (isAtSignIn.value = false))
</script>

<template>
  <section class="demo">
    <h2>{{ t.tryIt }}</h2>
    <p class="soft">{{ t.tryItHow }}</p>
    <RoleList :people="people" :busy="busy" @chosen="emit('chosen', $event)" />
  </section>
</template>

<style scoped>
.demo {
  width: min(100%, 24rem);
}
</style>
