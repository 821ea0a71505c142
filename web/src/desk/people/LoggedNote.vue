<script setup lang="ts">
import { ShieldCheck } from '@lucide/vue'
import { t } from './words'
</script>

<template>
  <span class="wrap soft unprinted">
    <ShieldCheck />
    {{ t.isLogged }}
  </span>
</template>
