<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import PhoneFrame from '../phone/Frame.vue'

/** What surrounds the page of a case or an order: the tabs of the desk or of the phone. */
defineProps<{ desk: boolean; title: string; back: string }>()
const DeskFrame = defineAsyncComponent(() => import('../desk/Frame.vue'))
</script>

<template>
  <DeskFrame v-if="desk" :title="title"><slot /></DeskFrame>
  <PhoneFrame v-else :back="back"><slot /></PhoneFrame>
</template>
