<script setup lang="ts">
import { useQuery } from '../../api/query'
import { t } from './words'

// What a sign-in code from the service counter ("window") does not allow, and where to do that instead.

const codeDeliveryQuery = useQuery(() => '/sessions/code-delivery')
</script>

<template>
  <p class="soft">{{ codeDeliveryQuery.data.value?.by_phone ? t.limits : t.limitsWithoutCodes }}</p>
</template>
